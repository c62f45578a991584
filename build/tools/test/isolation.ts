/**
 * Isolates desktop tests on Linux: a virtual display, a private session bus and no network. The Electron
 * binary may be untrusted, and the app must not reach the outside. Pure.
 */

/** Loopback is down in a new network namespace. Falls back to an ioctl if iproute2 is missing. */
const LOOPBACK = [
  'ip link set lo up 2>/dev/null',
  // SIOCSIFFLAGS with IFF_UP and IFF_RUNNING.
  `perl -e 'socket(my $s, 2, 2, 0) or die; my $r = pack("a16 s x22", "lo", 0x41); ioctl($s, 0x8914, $r) or die'`,
].join(' || ');

/**
 * Wraps `command` to run without a network.
 * @param isRoot if false, a user namespace is needed to create the network namespace
 */
export function offline(command: readonly string[], isRoot: boolean): readonly string[] {
  return ['unshare', isRoot ? '-n' : '-rn', 'sh', '-c', `{ ${LOOPBACK}; } && exec "$@"`, 'sh', ...command];
}

/** Wraps `command` to run without a network, on its own display and session bus. */
export function isolated(command: readonly string[], isRoot: boolean): readonly string[] {
  const bus = ['dbus-run-session', '--'];
  const screen = ['xvfb-run', '--auto-servernum', '--server-args=-screen 0 1400x1000x24 -nolisten tcp'];
  return offline([...bus, ...screen, ...command], isRoot);
}
