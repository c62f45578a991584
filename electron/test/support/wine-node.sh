#!/usr/bin/env bash
# Runs Node.js for Windows in $WINEPREFIX. Killing this script ends the program at once, as Windows does.
# Under Wine, Node.js cannot write to a Unix pipe, so its output goes through a file.
output=$(mktemp)
exec 3<"$output" 4>>"$output"
rm "$output"
setpriv --pdeathsig KILL /usr/lib/wine/wine64 /opt/windows-node/node.exe --require C:/preload.cjs "$@" </dev/null >&4 2>&4 &
pid=$!
tail -c +1 -s 0.05 --pid=$pid -f /dev/fd/3 &
wait $pid
status=$?
wait
exit $status
