<resource-agent name="fence_pdu" shortdesc="A power strip"><parameters>
<parameter name="plug" obsoletes="port, outlet" required="true"><content type="string"/></parameter>
<parameter name="port" deprecated="1"><content type="string"/></parameter>
<parameter name="power_wait"><content type="second" default="5"/></parameter>
</parameters><actions><action name="on" automatic="1"/><action name="off" timeout="P1DT2H"/></actions></resource-agent>
