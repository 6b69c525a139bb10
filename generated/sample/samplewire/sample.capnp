# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package sample. Records by which tests show that stored shapes may
# grow; no store holds them. What their first release had stands in released/0.shapes.
@0x8daddc5249f3d173;

enum Color {
  # A color.
  green @0;
  # In spring.
  red @1;
  # In autumn, and in a later release.
}

struct Leaf {
  # A record that is alone, in lists and in a union.
  width @0 :UInt8;
  # Its width.
  name @1 :Text;
  # Came later.
}

struct Twig {
  # A record that had no field.
  lengthPresent @0 :Bool;
  # Whether length has a value.
  length @1 :UInt32;
  # Came later.
}

struct Tree {
  # A record that grew by every form of field.
  name @0 :Text;
  # Its name.
  young @1 :Bool;
  # A truth value.
  color @2 :Color;
  # An enum.
  leaf @3 :Leaf;
  # A record that grew.
  leaves @4 :List(Leaf);
  # Several of them.
  part @5 :Part;
  # A union that grew.
  wet @6 :Bool;
  # Came later and fits a hole.
  shade @7 :Color;
  # Came later.
  height @8 :Float64;
  # Came later.
  agePresent @9 :Bool;
  # Whether age has a value.
  age @10 :UInt64;
  # Came later.
  note @11 :Text;
  # Came later.
  mark @12 :Data;
  # Came later.
  tags @13 :List(Text);
  # Came later.
  sprout @14 :Leaf;
  # Came later.
  twigs @15 :List(Twig);
  # Came later.
  other @16 :Part;
  # Came later.
}

struct Part {
  # A part of a tree.
  union {
    none @0 :Void;
    # Refused where a value is required.
    leaf @1 :Leaf;
    twig @2 :Twig;
  }
}
