# The mapper of a word count. It prints each word, a tab and 1.
{ for (i = 1; i <= NF; i++) print $i "\t1" }
