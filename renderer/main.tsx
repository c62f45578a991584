/** Renderer entry point. Connects the stores to the workstation over the desktop bridge or a WebSocket. */
import { createRoot } from 'react-dom/client';
import { getBridge, openBridge } from './net/bridge.ts';
import { createTransport } from './net/connection.ts';
import { getDeviceRedirect } from './net/device-link.ts';
import { shouldReload } from './net/reload.ts';
import { getWebSocketUrl, openWebSocket } from './net/websocket.ts';
import { App } from './shell/app.tsx';
import { requestAction } from './store/asked-action.ts';
import { createCommandClient } from './store/commander.ts';
import { startDrafts } from './store/drafts.ts';
import { createDesktopClient } from './store/desktop.ts';
import { createFileClient } from './store/files.ts';
import { trackFreshness } from './store/freshness.ts';
import { applyLanguage, setLanguage, useLanguage } from './store/language.ts';
import { createMembershipClient } from './store/manager.ts';
import { withMembershipFeedback } from './store/telling-members.ts';
import { useOperators } from './store/operator.ts';
import { usePendingCommands } from './store/pendings.ts';
import { createActivityTracker } from './store/own-activity.ts';
import { createArchiveReader } from './store/reader.ts';
import { useReplica } from './store/replica.ts';
import { saveFile } from './store/save-file.ts';
import { startSession } from './store/session.ts';
import { trackCurrentShop } from './store/shop-here.ts';
import { withCommandFeedback } from './store/telling.ts';
import { reportOrphanedCommands } from './store/tell-left.ts';
import { unconfirmedCommands } from './store/unanswered.ts';
import { initTrans } from './store/trans.ts';
import { trackTrends } from './store/trends.ts';
import { trackSlowCommands } from './store/slow-pendings.ts';
import { applyTheme, useTheme } from './store/theme.ts';
import './styles/index.css';

const link = getDeviceRedirect(location);
if (link !== null) location.replace(link);

initTrans();
applyTheme(useTheme.getState().theme);
applyLanguage(useLanguage.getState().translator);

const bridge = getBridge(window);
const transport = createTransport({
  open: (listener) =>
    bridge === null ? openWebSocket(getWebSocketUrl(location), listener) : openBridge(bridge, listener),
  reloadIfNeeded(build) {
    const reload = shouldReload(__BUILD__, build, sessionStorage);
    if (reload) location.reload();
    return reload;
  },
});
trackFreshness(useReplica);
trackTrends(useReplica);
trackSlowCommands(usePendingCommands);
void trackCurrentShop(useReplica).then(() => {
  void startDrafts();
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
const baseCommander = createCommandClient(transport, usePendingCommands, session.settled, () => useOperators.getState().picked);
const ownActivity = createActivityTracker(reader, () => ({
  operator: useOperators.getState().picked,
  workstation: useReplica.getState().health?.members.find(({ self }) => self)?.name ?? null,
}));
const commander = withCommandFeedback(baseCommander, reader, ownActivity);
const baseManager = createMembershipClient(transport, () => useOperators.getState().picked);
const manager = withMembershipFeedback(baseManager, ownActivity, useReplica);
// The desktop app blocks downloads and saves files itself.
const browserDownloads = bridge === null ? { fetch: fetch.bind(window), save: saveFile } : null;
const files = createFileClient(transport, browserDownloads);

const root = document.getElementById('root');
if (!root) throw new Error('The page has no #root.');
createRoot(root).render(
  <App commander={commander} manager={manager} reader={reader} files={files} desktop={desktop} />,
);
