/** A private D-Bus session bus for one test. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { sessionBus, type MessageBus } from 'dbus-next';

export type SessionBus = Readonly<{
  /** Value for DBUS_SESSION_BUS_ADDRESS. */
  address: string;
  /** Opens a new client connection. */
  connect: () => Promise<MessageBus>;
  stop: () => Promise<void>;
}>;

export async function startSessionBus(): Promise<SessionBus> {
  const daemon = spawn('dbus-daemon', ['--session', '--nofork', '--print-address'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const ended = once(daemon, 'exit');
  const first = once(createInterface(daemon.stdout), 'line') as Promise<[string]>;
  const [address] = await Promise.race([
    first,
    ended.then(() => Promise.reject(new Error('dbus-daemon exited immediately'))),
  ]);
  const clients: MessageBus[] = [];
  return {
    address,
    connect: async () => {
      const bus = sessionBus({ busAddress: address });
      clients.push(bus);
      await new Promise<void>((resolve, reject) => {
        bus.on('connect', resolve);
        bus.on('error', reject);
      });
      return bus;
    },
    stop: async () => {
      for (const bus of clients) bus.disconnect();
      daemon.kill();
      await ended;
    },
  };
}
