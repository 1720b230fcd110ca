"""The program behind address_observer.py. It runs in a network namespace of its own, with a cable to the lab's switch.

    address_probes.py INTERVAL OWN_MAC OWN_IPV4 MAC,... IP,...

In each round it asks for every IP by ARP or neighbour solicitation, and sends a TCP SYN for it to every MAC address.
It prints `round TIME` before each round, and `KIND IP MAC ROUND` for each frame in which a machine claims an IP.
"""
import ipaddress
import select
import socket
import struct
import subprocess
import sys
import time

OWN_IPV6 = "fd00:66::101"
INTERFACE = "eth0"
# Nothing listens there. The answer is a reset, which needs no server and leaves no state.
PORT, OWN_PORT = 9, 40000
ARP, IPV4, IPV6 = b"\x08\x06", b"\x08\x00", b"\x86\xdd"
ETH_P_ALL = 3
SOL_PACKET, PACKET_IGNORE_OUTGOING = 263, 23
SOLICITATION, ADVERTISEMENT = 135, 136
SYN = 2


def checksum(data: bytes) -> bytes:
    """RFC 1071, for an even length. The sum of 16-bit words with end-around carry is the remainder by 0xFFFF."""
    return (-int.from_bytes(data, "big") % 0xFFFF).to_bytes(2, "big")


def ip_packet(source: bytes, target: bytes, protocol: int, hops: int, payload: bytes, checksum_at: int) -> bytes:
    """With the EtherType before it, and the checksum of the payload filled in."""
    total = checksum(source + target + struct.pack("!HH", protocol, len(payload)) + payload)
    payload = payload[:checksum_at] + total + payload[checksum_at + 2:]
    if len(source) == 16:
        return IPV6 + struct.pack("!IHBB", 6 << 28, len(payload), protocol, hops) + source + target + payload
    header = struct.pack("!BBHIBB", 0x45, 0, 20 + len(payload), 0, hops, protocol)
    return IPV4 + header + checksum(header + source + target) + source + target + payload


def syn(source: bytes, target: bytes, number: int) -> bytes:
    """The answer acknowledges the round's number. With one hop, a machine that forwards cannot pass the SYN on."""
    segment = struct.pack("!HHIIBBHI", OWN_PORT, PORT, number, 0, 5 << 4, SYN, 1024, 0)
    return ip_packet(source, target, socket.IPPROTO_TCP, 1, segment, 16)


def neighbour_request(mac: bytes, source: bytes, target: bytes) -> bytes:
    if len(target) == 4:
        request = struct.pack("!H2sBBH", 1, IPV4, 6, 4, 1) + mac + source + bytes(6) + target
        return b"\xff" * 6 + mac + ARP + request
    group = ipaddress.ip_address("ff02::1:ff00:0").packed[:13] + target[13:]
    message = bytes([SOLICITATION]) + bytes(7) + target + b"\x01\x01" + mac
    return b"\x33\x33" + group[12:] + mac + ip_packet(source, group, socket.IPPROTO_ICMPV6, 255, message, 2)


def claim_in(frame: bytes, number: int) -> tuple[str, bytes, int] | None:
    """The kind of claim, the claimed IP, and the round. Only a TCP answer names its round; others get `number`."""
    kind, packet = frame[12:14], frame[14:]
    if kind == ARP:
        is_reply, sender, target = packet[7] == 2, packet[14:18], packet[24:28]
        return ("announcement" if sender == target else "neighbour" if is_reply else "other"), sender, number
    if kind == IPV4:
        protocol, source, payload = packet[9], packet[12:16], packet[(packet[0] & 15) * 4:]
    elif kind == IPV6:
        protocol, source, payload = packet[6], packet[8:24], packet[40:]
    else:
        return None
    if protocol == socket.IPPROTO_ICMPV6 and payload[0] == ADVERTISEMENT:
        return ("announcement" if frame[0] & 1 else "neighbour"), payload[8:24], number
    if protocol == socket.IPPROTO_TCP and payload[:4] == struct.pack("!HH", PORT, OWN_PORT):
        return "tcp", source, int.from_bytes(payload[8:12], "big") - 1
    return "other", source, number


def probe(interval: float, own_mac: bytes, own_ipv4: str, macs: list[bytes], ips: dict[bytes, str]) -> None:
    """Ends when standard input is closed."""
    own = {len(each.packed): each.packed for each in map(ipaddress.ip_address, (own_ipv4, OWN_IPV6))}
    requests = {ip: neighbour_request(own_mac, own[len(ip)], ip) for ip in ips}
    wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL))
    wire.setsockopt(SOL_PACKET, PACKET_IGNORE_OUTGOING, 1)
    wire.bind((INTERFACE, 0))
    number = 0
    while True:
        lines = [f"round {time.monotonic()}\n"]
        for ip, request in requests.items():
            wire.send(request)
            segment = syn(own[len(ip)], ip, number)
            for mac in macs:
                wire.send(mac + own_mac + segment)
        if select.select([0], [], [], interval)[0]:
            return
        try:
            while frame := wire.recv(128, socket.MSG_DONTWAIT):
                if (claim := claim_in(frame, number)) and claim[1] in ips:
                    lines.append(f"{claim[0]} {ips[claim[1]]} {frame[6:12].hex(':')} {claim[2]}\n")
        except BlockingIOError:
            print("".join(lines), end="", flush=True)
        number += 1


def main() -> None:
    interval, own_mac, own_ipv4, macs, ips = sys.argv[1:]
    print("unplugged", flush=True)
    if not sys.stdin.readline():
        return
    # With these addresses, Linux answers the machines' own ARP requests and solicitations.
    subprocess.run(["ip", "-batch", "-"], text=True, check=True, input=(
        f"link set {INTERFACE} up\naddress add {own_ipv4}/24 dev {INTERFACE}\n"
        f"address add {OWN_IPV6}/64 dev {INTERFACE} nodad\n"))
    own, *others = (bytes.fromhex(mac.replace(":", "")) for mac in (own_mac, *macs.split(",")))
    probe(float(interval), own, own_ipv4, others, {ipaddress.ip_address(ip).packed: ip for ip in ips.split(",")})


if __name__ == "__main__":
    main()
