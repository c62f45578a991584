/** Serves the client protocol to the renderer over IPC. */
import type { WebContents } from 'electron';
import { z } from 'zod';
import type { DesktopParams, DesktopTold } from '../../shared/contract/desktop.ts';
import { CHANNELS } from '../../shared/contract/bridge.ts';
import type { PageActionId } from '../../shared/contract/actions.ts';
import { MAX_TEXT_LENGTH } from '../../shared/contract/limits.ts';
import type { Push } from '../../shared/contract/protocol.ts';
import type { Logger } from '../logging/logger.ts';
import type { Saver } from '../viewer/files.ts';
import { createTextViewer } from '../viewer/text.ts';
import type { TextViewer } from '../viewer/text.ts';
import type { Workstation } from '../workstation-interface.ts';
import { openDoor } from './door.ts';
import type { Doorman } from './door.ts';
import { createFlow } from './flow.ts';

const Session = z.string().min(1).max(64);
const Open = z.tuple([Session]);
const Send = z.tuple([Session, z.string().max(MAX_TEXT_LENGTH)]);
const Keep = z.tuple([]);
const Taken = z.tuple([Session, z.int().nonnegative()]);

export type ViewerOptions = Readonly<{
  /** Resolves once the workstation is running. Earlier messages are queued. */
  workstation: Promise<Workstation>;
  build: string;
  /** Saves a file to a path chosen by the user. */
  save: Saver;
  /** Handles desktop requests. Never rejects. */
  desktop: (asked: DesktopParams) => Promise<DesktopTold>;
  log: Logger;
}> &
  Doorman;

export type ServedPage = Readonly<{
  /** Dispatches an action to the page. Does nothing if no page is connected. */
  act: (id: PageActionId) => void;
  /** Navigates to a route, waiting for the page to load if necessary. */
  go: (address: string) => void;
  end: () => void;
}>;

type Served = Readonly<{
  session: string;
  push: (push: Push) => void;
  receive: (text: string) => void;
  taken: (total: number) => void;
  end: () => void;
}>;

/** Serves the renderer until `end` is called. Each page load gets its own session. */
export function servePage(contents: WebContents, options: ViewerOptions): ServedPage {
  const door = openDoor(contents, options);
  // The caller reports startup failures. Avoid an unhandled rejection before a page connects.
  options.workstation.catch(() => undefined);
  let served: Served | null = null;
  /** Set by the session's first desktop request, after which the page handles navigation pushes. */
  let follows = false;
  let wanted: string | null = null;

  const lead = () => {
    if (!follows || wanted === null) return;
    served?.push({ push: 'go', body: { address: wanted } });
    wanted = null;
  };
  const end = () => {
    served?.end();
    served = null;
    follows = false;
  };
  const open = (session: string) => {
    end();
    served = serve(contents, session, {
      ...options,
      desktop: async (asked) => {
        const told = await options.desktop(asked);
        follows = served?.session === session;
        lead();
        return told;
      },
    });
  };
  door.on(CHANNELS.open, Open, ([session]) => open(session));
  door.on(CHANNELS.send, Send, ([session, text]) => {
    if (served?.session === session) served.receive(text);
  });
  door.on(CHANNELS.taken, Taken, ([session, total]) => {
    if (served?.session === session) served.taken(total);
  });
  door.on(CHANNELS.keep, Keep, () => contents.session.flushStorageData());
  // Wait for the navigation to commit: one that has only started may still be blocked.
  contents.on('did-navigate', end);
  contents.on('render-process-gone', end);
  contents.on('destroyed', end);
  return {
    act: (id) => served?.push({ push: 'action', body: { id } }),
    go: (address) => {
      wanted = address;
      lead();
    },
    end: () => {
      end();
      door.close();
      contents.off('did-navigate', end);
      contents.off('render-process-gone', end);
      contents.off('destroyed', end);
    },
  };
}

/** Messages queued while the workstation starts. The UI sends only one or two. */
const MAX_WAITING = 16;
/** A renderer with a larger backlog is dead or hostile. */
const MAX_UNTAKEN_LENGTH = 8 * 1024 * 1024;

function serve(contents: WebContents, session: string, options: ViewerOptions): Served {
  const { build, save, desktop, log, breach, flood } = options;
  const flow = createFlow();
  let viewer: TextViewer | null = null;
  let waiting: string[] = [];
  let ended = false;

  const send = (text: string) => {
    if (ended || contents.isDestroyed()) return;
    if (flow.unsent() > MAX_UNTAKEN_LENGTH) {
      end();
      flood();
      return;
    }
    flow.sent(text.length);
    contents.send(CHANNELS.text, session, text);
  };
  const end = () => {
    ended = true;
    waiting = [];
    viewer?.close();
    flow.end();
  };
  options.workstation.then(
    (workstation) => {
      if (ended) return;
      viewer = createTextViewer(
        workstation,
        build,
        { send, unsent: flow.unsent, drained: flow.drained, save, desktop },
        log,
      );
      for (const text of waiting) viewer.receive(text);
      waiting = [];
    },
    // The caller reports startup failures.
    () => undefined,
  );
  return {
    session,
    push: (push) => send(JSON.stringify(push)),
    receive(text) {
      if (ended) return;
      if (viewer !== null) viewer.receive(text);
      else if (waiting.length < MAX_WAITING) waiting.push(text);
    },
    taken(total) {
      if (!flow.taken(total)) breach('acknowledged data that was never sent');
    },
    end,
  };
}
