/** Finds the record that a machine already has. Two records would each book its prints, and trust their own idea of its plate. */
import type { Printer } from '#shared/domain/model.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { isSameMachine, looksAlike } from '#shared/domain/printers/identity.ts';
import { byId } from '#shared/domain/text.ts';

export type DuplicatePorts = Readonly<{
  /** Resolves with a host's IP addresses, or with none. Without it, only the printers' own words are compared. */
  addressesOf?: (hostname: string) => Promise<readonly string[]>;
}>;

type Answer = Pick<Connection, 'kind' | 'url' | 'identity' | 'marks' | 'traits'>;

/**
 * Of two records that have both reached the machine, the older one keeps it.
 * @param own the record that is connecting, unless the printer is new
 */
export async function findDuplicate(
  ports: DuplicatePorts,
  printers: readonly Printer[],
  own: Printer | undefined,
  answer: Answer,
): Promise<Printer | undefined> {
  const others = printers.filter((other) => other.id !== own?.id);
  const { identity, traits, kind, url } = answer;
  if (identity !== null && traits.uniqueIdentity)
    return others.find(({ connection }) => connection?.identity === identity);

  const isSettled = own?.connection?.identified === true && own.connection.url === url;
  for (const other of others) {
    const { connection } = other;
    if (!connection?.identified) continue;
    if (isSettled && (other.createdAt - own.createdAt || byId(other.id, own.id)) > 0) continue;
    if (isSameMachine(connection, answer)) return other;
    if (isNamesake(connection, answer) && (await isSameHost(ports, url, connection.url))) return other;
    const isLookalike = connection.kind === kind && looksAlike(connection, answer);
    if (isLookalike && (await isSameServer(ports, answer, connection.url))) return other;
  }
  return undefined;
}

/**
 * Whether two protocols give a host name that comes from a board, such as `K1C-34E2`. They may have nothing else in
 * common, because Moonraker lists no network interfaces on BusyBox.
 */
function isNamesake(first: Answer, second: Answer): boolean {
  const { name } = first.marks;
  const isOfBoard = name !== null && [first, second].some(({ marks }) => marks.board === name);
  return first.kind !== second.kind && isOfBoard && second.marks.name === name;
}

/** Whether two addresses lead to one server. A host's standard port is a proxy for the server that has the same id. */
async function isSameServer(ports: DuplicatePorts, { url, identity }: Answer, otherUrl: string) {
  const parsed = new URL(url);
  const other = new URL(otherUrl);
  const isProxied = identity !== null && (parsed.port === '' || other.port === '');
  if (parsed.pathname !== other.pathname || (parsed.port !== other.port && !isProxied)) return false;
  return isSameHost(ports, url, otherUrl);
}

async function isSameHost({ addressesOf }: DuplicatePorts, url: string, otherUrl: string) {
  if (!addressesOf) return false;
  const lookUp = (address: string) => addressesOf(new URL(address).hostname);
  const [ips, otherIps] = await Promise.all([lookUp(url), lookUp(otherUrl)]);
  return ips.some((ip) => otherIps.includes(ip));
}
