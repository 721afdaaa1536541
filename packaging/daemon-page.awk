# Makes the page stackd(8) of what `stackd --help` prints: its usage, a description, options, and notes, with empty lines between them.

BEGIN { print ".TH STACKD 8 \"\" stackctl\n.SH NAME\nstackd \\- stackctl node daemon\n.SH SYNOPSIS" }
/^$/ { print (++paragraphs == 1 ? ".SH DESCRIPTION" : ".PP"); next }
{ gsub(/-/, "\\-") }
/^  \\-/ {
  if (!options++) print ".SH OPTIONS"
  print ".TP\n\\fB" $1 "\\fR \\fI" $2 "\\fR"
  $1 = $2 = ""
}
{ sub(/^(Usage:)? */, "") }
/./ { print "\\&" $0 }
END { print ".SH SEE ALSO\n.BR stackctl (1)" }
