import dgram from 'node:dgram';
import { Socket } from 'node:net';

/**
 * Keeps this process from reaching any port but `except`. A fixture's printers and its store are gone, and their ports
 * may be another program's now.
 */
export function refuseConnections(except: readonly number[]): Disposable {
  const connect = Reflect.get(Socket.prototype, 'connect') as (...args: unknown[]) => Socket;
  const send = Reflect.get(dgram.Socket.prototype, 'send');
  Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
    const [target] = args.flat() as [number | { port?: number | string }];
    const port = typeof target === 'number' ? target : target.port;
    if (port === undefined || except.includes(Number(port))) return connect.apply(this, args);
    setImmediate(() => this.destroy(Object.assign(new Error('Refused'), { code: 'ECONNREFUSED' })));
    return Object.assign(this, { connecting: true });
  };
  dgram.Socket.prototype.send = () => undefined;
  return {
    [Symbol.dispose]() {
      Socket.prototype.connect = connect;
      dgram.Socket.prototype.send = send;
    },
  };
}
