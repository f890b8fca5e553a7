# The reducer of a word count. Appending "" compares the keys as text; otherwise awk takes 1 and 1.0 for the same key.
BEGIN { FS = "\t" }
NR > 1 && $1 "" != word { print word "\t" total; total = 0 }
{ word = $1 ""; total += $2 }
END { if (NR > 0) print word "\t" total }
