/** Holds the sockets, the Windows installer's firewall rules and the guide to the one list of listeners. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SSDP_MATCHERS } from '#electron/printers/discovery/announcements.ts';
import { type Listener, LISTENERS } from '#shared/contract/network.ts';
import { firewallVariables } from './firewall.ts';

const ROOT = new URL('../../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, ROOT), 'utf8');
const listeners: readonly Listener[] = Object.values(LISTENERS);

/** Every module that can open a server or a UDP socket, with its listeners. One with none is deaf to the network. */
const SOCKETS: Record<string, readonly (keyof typeof LISTENERS)[]> = {
  'cli/demo/demo-control.ts': [],
  'cluster/discovery/interface-socket.ts': ['mdns', 'bambuDiscovery', 'printerAnswers'],
  'cluster/storage/pipe-lock.ts': [],
  'cluster/transport/tls-transport.ts': ['peers'],
  'http/integrations/server.ts': ['integrations'],
  'http/lan/server.ts': ['tablets'],
  'http/server.ts': [],
  'node/config/listen-addresses.ts': ['peers', 'tablets'],
  'platform/routes.ts': [],
  'printers/discovery/query-socket.ts': ['printerAnswers'],
  'printers/drivers/udp.ts': ['printerAnswers'],
};

const OPENS_SOCKET = /\bcreate(Socket|\w*Server)\b[^}]*\} from 'node:|\blistenOn\(|(app|server)\.listen\(/i;

it('lists every socket that the app opens', () => {
  const found = readdirSync(new URL('electron', ROOT), { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|(^|\/)(test|testing|simulator)\//.test(path))
    .filter((path) => OPENS_SOCKET.test(read(`electron/${path}`)));
  expect(found.sort()).toEqual(Object.keys(SOCKETS));
  expect(new Set(Object.values(SOCKETS).flat())).toEqual(new Set(Object.keys(LISTENERS)));
});

it('lists every port on which a driver waits for announcements', () => {
  const ports = SSDP_MATCHERS.flatMap(({ port }) => port ?? []);
  expect(listeners.map(({ port }) => port)).toEqual(expect.arrayContaining(ports));
});

it('opens only the listed ports, unless one of them can change', () => {
  const { peers, mdns, bambuDiscovery } = LISTENERS;
  expect(firewallVariables([peers, mdns, bambuDiscovery])).toEqual({
    PRINTRAFT_TCP_PORTS: 'any',
    PRINTRAFT_UDP_PORTS: '5353,2021',
  });
});

it.each(listeners.filter(({ port }) => port > 0))(
  'has $protocol $port in the guide',
  ({ protocol, port }) => {
    expect(read('docs/guide/install.md')).toContain(`| ${protocol.toUpperCase()} ${port}`);
  },
);
