<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Troupe</short>
  <description>Traffic between the nodes of a Troupe high-availability cluster, on the default port.</description>
  <port protocol="tcp" port="5410"/>
  <port protocol="udp" port="5410"/>
</service>
