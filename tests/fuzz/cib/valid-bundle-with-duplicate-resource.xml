<cib have-quorum="1"><configuration><nodes><node id="1" uname="n1"/></nodes><resources><primitive id="in" class="systemd" type="a"/>
<bundle id="box"><docker image="i"/><network control-port="3"/><primitive id="in" class="systemd" type="b"/></bundle>
</resources><constraints><rsc_location id="l" rsc="box" node="n1" score="1"/>
<rsc_location id="m" rsc-pattern="box.*" node="n1" score="1"/></constraints></configuration><status/></cib>
