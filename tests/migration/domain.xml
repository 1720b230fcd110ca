<domain type="qemu" xmlns:qemu="http://libvirt.org/schemas/domain/qemu/1.0">
  <name>{name}</name>
  <uuid>{uuid}</uuid>
  <memory unit="MiB">96</memory>
  <os><type arch="x86_64" machine="pc">hvm</type></os>
  <features><acpi/></features>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <disk type="file">
      <driver name="qemu" type="raw"/>
      <source file="{folder}/disk"/>
      <target dev="vda" bus="virtio"/>
      <readonly/>
    </disk>
    <serial type="file">
      <source path="{folder}/serial" append="on"/>
      <log file="{local}" append="on"/>
    </serial>
    <controller type="usb" model="none"/>
    <memballoon model="none"/>
  </devices>
  <qemu:commandline>
    <qemu:arg value="-device"/>
    <qemu:arg value="loader,file={folder}/ballast,addr=0x1000000,force-raw=on"/>
  </qemu:commandline>
</domain>
