# A whole guest in a boot sector. It prints `*` to its serial port, and then a line for each tick of the timer, 18 a
# second: 00000000, 00000001, ... It halts between them, and switches itself off when its power button is pressed.
        .code16
        .set SERIAL, 0x3f8
        .set ACPI_STATUS, 0x600         # where SeaBIOS puts these three
        .set ACPI_ENABLE, 0x602
        .set ACPI_CONTROL, 0x604
        .set POWER_BUTTON, 0x100
        .set POWER_OFF, 0x2000

        mov $ACPI_ENABLE, %dx
        mov $POWER_BUTTON, %ax
        out %ax, %dx
        mov $SERIAL, %dx
        mov $'*', %al
        out %al, %dx
        xor %ebx, %ebx                  # the counter
        sti

line:   mov $SERIAL, %dx
        mov $8, %cx
digit:  rol $4, %ebx
        mov %bl, %al
        and $15, %al
        add $'0', %al
        cmp $'9', %al
        jbe print
        add $'a' - '9' - 1, %al
print:  out %al, %dx
        loop digit
        mov $'\n', %al
        out %al, %dx
        inc %ebx

        hlt
        mov $ACPI_STATUS, %dx
        in %dx, %ax
        test $POWER_BUTTON, %ax
        jz line

        mov $ACPI_CONTROL, %dx
        mov $POWER_OFF, %ax
        out %ax, %dx
off:    hlt
        jmp off

        .org 510
        .word 0xaa55
