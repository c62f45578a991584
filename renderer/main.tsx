/** Renderer entry point. Connects the stores to the workstation over the desktop bridge or a WebSocket. */
import './lib/configure-zod.ts';
import { createRoot } from 'react-dom/client';
import { getBridge, openBridge } from './net/bridge.ts';
import { createTransport } from './net/connection.ts';
import type { OpenChannel } from './net/channel.ts';
import { shouldReload } from './net/reload.ts';
import { getWebSocketUrl, openWebSocket } from './net/websocket.ts';
import { App } from './shell/app.tsx';
import { DialogSchema } from './shell/dialogs.tsx';
import { requestAction } from './shell/requested-action-store.ts';
import { type Clients, ClientsContext } from './store/clients.ts';
import { createCommandClient, newKey } from './store/commands/command-client.ts';
import { startDrafts } from './store/drafts/draft-manager.ts';
import { createDesktopClient } from './store/desktop/desktop-store.ts';
import { createFileClient } from './store/files/file-client.ts';
import { trackFreshness } from './store/replica/freshness-store.ts';
import { applyLanguage, setLanguage, setNames, useLanguage } from './store/preferences/language-store.ts';
import { createMembershipClient } from './store/membership/membership-client.ts';
import { withMembershipFeedback } from './store/membership/membership-feedback.ts';
import { usePendingCommands } from './store/commands/pending-store.ts';
import { createActionTracker } from './store/undo/action-tracker.ts';
import { createArchiveReader } from './store/archive/archive-reader.ts';
import { useReplica } from './store/replica/replica-store.ts';
import { isOverLan } from './lib/browser.ts';
import { saveFile } from './lib/save-file.ts';
import { startSession } from './store/replica/session.ts';
import { trackCurrentShop } from './store/current-shop.ts';
import { withCommandFeedback } from './store/commands/command-feedback.ts';
import { reportOrphanedCommands } from './store/commands/report-orphaned.ts';
import { unconfirmedCommands } from './store/commands/unconfirmed-commands.ts';
import { initTrans } from './lib/init-trans.ts';
import { connectForecast } from './features/dispatch/forecast-store.ts';
import { trackTrends } from './features/shop/trends-store.ts';
import { trackSlowCommands } from './store/commands/slow-commands-store.ts';
import { applyTheme, useTheme } from './store/preferences/theme-store.ts';
import { trackNames } from './store/replica/names.ts';
import { runCommand } from './store/commands/run-command.ts';
import { createDesktopLibraryClient, httpLibraryClient } from './features/files/library-client.ts';
import { createUploader } from './features/files/uploads/uploader.ts';
import { createAccessClient, withBrowserSignIn } from './store/access/access-client.ts';
import { allowsFor } from '#shared/contract/requirements.ts';
import { acceptSession, getOperator, useAuth } from './store/access/auth-store.ts';
import { createPrinterClient } from './store/live/printer-client.ts';
import { createRequestClient } from './store/request-client.ts';
import { createBackupClient } from './features/backups/backup-client.ts';
import { ignoreDoubleTaps } from './components/double-tap.ts';
import './styles/index.css';

ignoreDoubleTaps(window);
initTrans();
applyTheme(useTheme.getState().theme);
applyLanguage(useLanguage.getState().translator);

const bridge = getBridge(window);
const open: OpenChannel =
  bridge === null
    ? withBrowserSignIn((listener) => openWebSocket(getWebSocketUrl(location), listener))
    : (listener) => openBridge(bridge, listener);
const transport = createTransport({
  open,
  acceptSession,
  reloadIfNeeded(build) {
    const reload = shouldReload(__BUILD__, build, sessionStorage);
    if (reload) location.reload();
    return reload;
  },
});
trackFreshness(useReplica);
trackNames(useReplica, setNames, isOverLan());
trackTrends(useReplica);
trackSlowCommands(usePendingCommands);
void trackCurrentShop(useReplica).then(() => {
  void startDrafts(DialogSchema);
  void reportOrphanedCommands(unconfirmedCommands, () => useLanguage.getState().translator);
});
const desktop = bridge === null ? null : createDesktopClient(transport, setLanguage);
const session = startSession(transport, useReplica, {
  connected: () => void desktop?.connected(),
  navigate: (address) => {
    location.hash = address;
  },
  runAction: requestAction,
});
const reader = createArchiveReader(transport);
const baseCommandClient = createCommandClient(transport, usePendingCommands, session.settled, getOperator);
const tracker = createActionTracker();
const commandClient = withCommandFeedback(baseCommandClient, reader, tracker);
const baseMembershipClient = createMembershipClient(transport, getOperator);
const membershipClient = withMembershipFeedback(
  baseMembershipClient,
  reader,
  tracker,
  useReplica,
  getOperator,
);
// The desktop app blocks downloads and saves files itself.
const browserDownloads = bridge === null ? { fetch: fetch.bind(window), save: saveFile } : null;
const files = createFileClient(transport, browserDownloads);
const library = bridge === null ? httpLibraryClient : createDesktopLibraryClient(bridge, transport);
const uploader = createUploader({
  upload: (file, options) => library.upload(file, { ...options, operator: getOperator() || undefined }),
  replica: useReplica,
  allows: (needs) => allowsFor(useAuth.getState().session?.identity ?? null)(needs),
  async run(command) {
    const { translator } = useLanguage.getState();
    const deps = { commandClient, translator, unconfirmedStorage: unconfirmedCommands };
    return (await runCommand(deps, command, 'page', newKey())).kind === 'accepted';
  },
});

const requests = createRequestClient(transport);
connectForecast(requests);

const clients: Clients = {
  commandClient,
  membershipClient,
  reader,
  files,
  library,
  uploader,
  desktop,
  ...requests,
  printers: createPrinterClient(transport),
  backups: createBackupClient(transport, bridge !== null),
  access: createAccessClient(transport, bridge !== null),
};

const root = document.getElementById('root');
if (!root) throw new Error('The page has no #root.');
createRoot(root).render(
  <ClientsContext value={clients}>
    <App />
  </ClientsContext>,
);
