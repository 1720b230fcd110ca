<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="db" version="2"><version>1.1</version>
<longdesc lang="en">A database &amp; its log.</longdesc><shortdesc lang="en">Database</shortdesc>
<parameters>
<parameter name="port" unique-group="address" required="1" reloadable="1"><longdesc>A number, or auto</longdesc>
<shortdesc>Port</shortdesc><content type="integer" default="5432"/></parameter>
<parameter name="mode" unique="1"><deprecated/><content type="select" default="a"><option value="a"/><option value="b"/></content></parameter>
<parameter name="sync"><content type="boolean" default="yes"/></parameter>
</parameters>
<actions><action name="start" timeout="2m30s"/><action name="reload-agent" timeout="PT1M"/>
<action name="monitor" depth="20" role="Promoted" timeout="1.5 min" interval="1d"/></actions>
</resource-agent>
