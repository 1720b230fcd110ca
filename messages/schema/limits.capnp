# Annotations that the decoder of messages/binding enforces.
@0xe3b7a9415c0d62f8;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("troupe::wire::limits");

# The range of a number, or the length of a text in bytes. On a list they apply to each item. Every text needs $max.
annotation min @0xf1c2d84a7b3e9051 (field) :Int64;
annotation max @0xf1c2d84a7b3e9052 (field) :Int64;

# Every list needs $maxItems.
annotation maxItems @0xf1c2d84a7b3e9053 (field) :Int64;
# The items, or their names, ascend strictly. This is implied for a std::set or a std::map.
annotation sorted @0xf1c2d84a7b3e9054 (field) :Void;
