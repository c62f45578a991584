@rem npm scripts begin with "exec", so that a POSIX shell becomes the program and npm's signals reach it.
@rem Windows has no "exec", so this script runs the rest of the command line.
@%*
