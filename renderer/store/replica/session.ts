/** Keeps the replica store in sync with the workstation, resubscribing after a gap. */
import type { StoreApi } from 'zustand';
import type { PageActionId } from '#shared/contract/actions.ts';
import type { Push } from '#shared/contract/protocol.ts';
import type { Change } from '#shared/domain/model.ts';
import type { Transport } from '../../net/transport.ts';
import type { Replica } from './replica-store.ts';
import { AWAITING, reduceStream, type Stream } from './stream.ts';
import { withChanges } from './tables.ts';
import { receiveStatuses, markStatusesStale } from '../live/live-store.ts';

/** Changes are batched because copying a large table takes milliseconds. */
const FLUSH_INTERVAL_MS = 50;

export type Session = Readonly<{
  /** Resolves once all received changes are in the store and any new subscription has loaded. */
  settled: () => Promise<void>;
  stop: () => void;
}>;

/** Callbacks for the desktop app; unused in a browser. */
export type AppListener = Readonly<{
  connected: () => void;
  /** The app requests navigation to this route. */
  navigate: (address: string) => void;
  /** The app menu or tray triggered this action. */
  runAction: (id: PageActionId) => void;
}>;
const NOOP_LISTENER: AppListener = {
  connected: () => undefined,
  navigate: () => undefined,
  runAction: () => undefined,
};

/** Starts syncing. The session is the store's only writer. */
export function startSession(
  transport: Transport,
  store: StoreApi<Replica>,
  app: AppListener = NOOP_LISTENER,
): Session {
  let stream: Stream = AWAITING;
  let buffered: Change[] = [];
  let index = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const flush = () => {
    clearTimeout(timer);
    timer = undefined;
    if (buffered.length === 0) {
      if (stream.phase === 'live') store.setState({ index });
      return;
    }
    const changes = buffered;
    buffered = [];
    store.setState(({ tables }) => ({ tables: withChanges(tables, changes), index }));
  };
  const flushLater = () => {
    if (timer !== undefined) return;
    flush();
    timer = setTimeout(() => {
      timer = undefined;
      if (buffered.length > 0 || store.getState().index !== index) flushLater();
    }, FLUSH_INTERVAL_MS);
  };
  const subscribe = () => {
    stream = AWAITING;
    store.setState({ live: false });
    // A failure means the connection was lost. The next connection subscribes again.
    transport.request('subscribe', {}).catch(() => undefined);
  };

  const handlePush = (push: Push) => {
    if (push.push === 'printers') {
      receiveStatuses(push.body);
      return;
    }
    if (push.push === 'health') {
      if (store.getState().health?.awaitingRecords) flush();
      store.setState({ health: push.body });
      return;
    }
    if (push.push === 'action') {
      app.runAction(push.body.id);
      return;
    }
    if (push.push === 'go') {
      app.navigate(push.body.address);
      return;
    }
    // The transport handles this one.
    if (push.push === 'session') return;
    const step = reduceStream(stream, push);
    stream = step.stream;
    switch (step.effect.kind) {
      case 'nothing':
        return;
      case 'resubscribe':
        flush();
        subscribe();
        return;
      case 'state':
        buffered = [];
        index = step.effect.index;
        store.setState({ tables: step.effect.tables, index, live: true });
        return;
      case 'changes':
        buffered.push(...step.effect.changes);
        index = step.effect.index;
        flushLater();
    }
  };

  const disconnect = transport.connect({
    connected() {
      store.setState({ connection: 'connected' });
      app.connected();
      subscribe();
    },
    disconnected(reason) {
      markStatusesStale();
      flush();
      stream = AWAITING;
      store.setState(({ connection }) => ({
        connection: reason === 'outdated' || connection !== 'outdated' ? reason : connection,
        live: false,
      }));
    },
    push: handlePush,
  });

  return {
    settled: () =>
      new Promise((resolve) => {
        flush();
        const isSettled = ({ live, connection }: Replica) => live || connection !== 'connected';
        if (isSettled(store.getState())) {
          resolve();
          return;
        }
        const unsubscribe = store.subscribe((replica) => {
          if (!isSettled(replica)) return;
          unsubscribe();
          resolve();
        });
      }),
    stop() {
      clearTimeout(timer);
      disconnect();
    },
  };
}
