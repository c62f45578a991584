/** A fake transport controlled by the test. */
import type { Params, Push, RequestName } from '#shared/contract/protocol.ts';
import type { RequestFailure, Transport, TransportListener } from '../../net/transport.ts';

type RecordedRequest = Readonly<{
  request: RequestName;
  params: unknown;
  resolve: (result: unknown) => void;
  reject: (failure: RequestFailure) => void;
}>;

export type FakeTransport = Transport &
  Readonly<{
    /** Every request so far. */
    requests: readonly RecordedRequest[];
    /** The number of `subscribe` requests. */
    subscriptions: () => number;
    emitConnected: () => void;
    emitDisconnected: (reason?: 'lost' | 'outdated') => void;
    emitPush: (push: Push) => void;
  }>;

export function fakeTransport(): FakeTransport {
  const requests: RecordedRequest[] = [];
  let listener: TransportListener | null = null;
  return {
    requests,
    subscriptions: () => requests.filter(({ request }) => request === 'subscribe').length,
    emitConnected: () => listener?.connected(),
    emitDisconnected: (reason = 'lost') => listener?.disconnected(reason),
    emitPush: (push) => listener?.push(push),
    connect(newListener) {
      listener = newListener;
      return () => {
        listener = null;
      };
    },
    request: <R extends RequestName>(request: R, params: Params<R>) =>
      new Promise<never>((resolve, reject) => {
        requests.push({ request, params, resolve: resolve as (result: unknown) => void, reject });
      }),
  };
}
