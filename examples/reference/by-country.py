"""Groups users by country. Prints the outputs of all countries in sequence."""

from common import rows, write

write(sorted(rows(), key=lambda user: user[1]))
