# Annotations for messages/binding: the limits that its decoder enforces, and the form of commands and records.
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
annotation minItems @0xf1c2d84a7b3e9055 (field) :Int64;

# The form of commands and records, whose bytes were fixed before they were bound. Empty texts, empty lists and default
# structs are written, a text ends at its first NUL, unknown fields are ignored, and a member may have any default.
# A group is always dense.
annotation dense @0xf1c2d84a7b3e9056 (struct) :Void;
# In a dense struct: the field stays null while it is empty. Every text, list or struct that is appended needs this.
annotation sparse @0xf1c2d84a7b3e9057 (field) :Void;
# In a dense struct: this Bool has no member. It has the given value if the next field, a std::optional, is set.
annotation presence @0xf1c2d84a7b3e9058 (field) :Bool;
# A number that does not fit is written as the nearest one that does.
annotation saturated @0xf1c2d84a7b3e9059 (field) :Void;
