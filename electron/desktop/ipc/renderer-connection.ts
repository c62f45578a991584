/** Serves the client protocol to the renderer over IPC. */
import type { WebContents } from 'electron';
import { z } from 'zod';
import type { DesktopParams, DesktopStatus } from '#shared/contract/desktop.ts';
import { CHANNELS } from '#shared/contract/bridge.ts';
import { type PageActionId, picksFiles } from '#shared/contract/actions.ts';
import { MAX_MESSAGE_LENGTH } from '#shared/contract/limits.ts';
import type { Push } from '#shared/contract/protocol.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { Saver } from '../../api/clients/files.ts';
import { createTextConnection, type TextConnection } from '../../api/clients/text-connection.ts';
import type { WindowSession } from '../../api/client-session.ts';
import { createIpcGuard, type IpcGuardCallbacks } from './guard.ts';
import { createFlowControl } from './flow-control.ts';
import { UploadStep } from '#shared/contract/uploads.ts';
import { createUploadReceiver } from './upload-receiver.ts';
import type { PathChooser } from '../../api/clients/backups.ts';

const SessionId = z.string().min(1).max(64);
const OpenArgs = z.tuple([SessionId]);
const SendArgs = z.tuple([SessionId, z.string().max(MAX_MESSAGE_LENGTH)]);
const UploadArgs = z.tuple([SessionId, UploadStep]);
const FlushArgs = z.tuple([]);
const AckArgs = z.tuple([SessionId, z.int().nonnegative()]);

export type RendererConnectionOptions = Readonly<{
  /** Resolves once the workstation is running. Earlier messages are queued. */
  windowSession: Promise<WindowSession>;
  build: string;
  /** Saves a file to a path chosen by the user. */
  save: Saver;
  choosePath: PathChooser;
  /** Handles desktop requests. Never rejects. */
  desktop: (params: DesktopParams) => Promise<DesktopStatus>;
  log: Logger;
}> &
  IpcGuardCallbacks;

export type RendererConnection = Readonly<{
  /** Resolves once a page has shown its first screen. */
  usable: Promise<void>;
  /** Dispatches an action to the page. Until a page is usable, only the latest action is kept. */
  dispatch: (id: PageActionId) => void;
  /** Navigates to a route, waiting for the page to load if necessary. */
  navigate: (route: string) => void;
  end: () => void;
}>;

type IpcSession = Readonly<{
  session: string;
  push: (push: Push) => void;
  receive: (text: string) => void;
  upload: (step: UploadStep) => void;
  acknowledge: (total: number) => void;
  end: () => void;
}>;

/** Serves the renderer until `end` is called. Each page load gets its own session. */
export function connectRenderer(
  contents: WebContents,
  options: RendererConnectionOptions,
): RendererConnection {
  const guard = createIpcGuard(contents, options);
  // The caller reports startup failures. Avoid an unhandled rejection before a page connects.
  options.windowSession.catch(() => undefined);
  let current: IpcSession | null = null;
  /** Set by the session's first desktop request, after which the page handles navigation pushes. */
  let canNavigate = false;
  let pendingRoute: string | null = null;
  let isUsable = false;
  let pendingAction: PageActionId | null = null;
  const { promise: usable, resolve: onUsable }: PromiseWithResolvers<void> = Promise.withResolvers();

  const flushAction = () => {
    const id = pendingAction;
    if (!isUsable || id === null) return;
    pendingAction = null;
    const push = () => current?.push({ push: 'action', body: { id } });
    // A click in the menu is not a gesture in the page. Running an empty script as one passes it on.
    if (picksFiles(id)) contents.executeJavaScript('', true).then(push, push);
    else push();
  };
  const flushRoute = () => {
    if (!canNavigate || pendingRoute === null) return;
    current?.push({ push: 'go', body: { address: pendingRoute } });
    pendingRoute = null;
  };
  const end = () => {
    current?.end();
    current = null;
    canNavigate = false;
    isUsable = false;
  };
  const open = (session: string) => {
    end();
    current = openSession(contents, session, {
      ...options,
      desktop: async (params) => {
        const response = await options.desktop(params);
        canNavigate = current?.session === session;
        isUsable ||= canNavigate && params.type === 'usable';
        if (isUsable) onUsable();
        flushRoute();
        flushAction();
        return response;
      },
    });
  };
  guard.on(CHANNELS.open, OpenArgs, ([session]) => open(session));
  guard.on(CHANNELS.send, SendArgs, ([session, text]) => {
    if (current?.session === session) current.receive(text);
  });
  guard.on(CHANNELS.taken, AckArgs, ([session, total]) => {
    if (current?.session === session) current.acknowledge(total);
  });
  guard.on(CHANNELS.upload, UploadArgs, ([session, step]) => {
    if (current?.session === session) current.upload(step);
  });
  guard.on(CHANNELS.keep, FlushArgs, () => contents.session.flushStorageData());
  // Wait for the navigation to commit: one that has only started may still be blocked.
  contents.on('did-navigate', end);
  contents.on('render-process-gone', end);
  contents.on('destroyed', end);
  return {
    usable,
    dispatch: (id) => {
      pendingAction = id;
      flushAction();
    },
    navigate: (route) => {
      pendingRoute = route;
      flushRoute();
    },
    end: () => {
      end();
      guard.close();
      contents.off('did-navigate', end);
      contents.off('render-process-gone', end);
      contents.off('destroyed', end);
    },
  };
}

/** Messages queued while the workstation starts. The UI sends only one or two. */
const MAX_QUEUED = 16;
/** A renderer with a larger backlog is dead or hostile. */
const MAX_UNACKED_LENGTH = 8 * 1024 * 1024;

function openSession(contents: WebContents, session: string, options: RendererConnectionOptions): IpcSession {
  const { build, save, choosePath, desktop, log, reportViolation, onFlood } = options;
  const flow = createFlowControl();
  const library = async () => (await options.windowSession).workstation().library;
  const uploads = createUploadReceiver(
    {
      add: async (...args) => (await library()).add(...args),
      attach: async (...args) => (await library()).attach(...args),
    },
    log,
  );
  let client: TextConnection | null = null;
  let queued: string[] = [];
  let ended = false;

  const send = (text: string) => {
    if (ended || contents.isDestroyed()) return;
    if (flow.unsent() > MAX_UNACKED_LENGTH) {
      end();
      onFlood();
      return;
    }
    flow.sent(text.length);
    contents.send(CHANNELS.text, session, text);
  };
  const end = () => {
    ended = true;
    queued = [];
    client?.close();
    uploads.close();
    flow.end();
  };
  options.windowSession.then(
    (windowSession) => {
      if (ended) return;
      client = createTextConnection(
        windowSession,
        build,
        { send, unsent: flow.unsent, drained: flow.drained, save, choosePath, desktop },
        log,
      );
      for (const text of queued) client.receive(text);
      queued = [];
    },
    // The caller reports startup failures.
    () => undefined,
  );
  return {
    session,
    push: (push) => send(JSON.stringify(push)),
    receive(text) {
      if (ended) return;
      if (client !== null) client.receive(text);
      else if (queued.length < MAX_QUEUED) queued.push(text);
    },
    upload(step) {
      if (ended) return;
      const accepted = uploads.receive(step, (reply) => {
        if (!ended && !contents.isDestroyed()) contents.send(CHANNELS.uploadReply, session, reply);
      });
      if (!accepted) reportViolation('sent an upload step out of turn');
    },
    acknowledge(total) {
      if (!flow.acknowledge(total)) reportViolation('acknowledged data that was never sent');
    },
    end,
  };
}
