/** Renderer entry point. Connects the stores to the workstation over the desktop bridge or a WebSocket. */
import { createRoot } from 'react-dom/client';
import { bridgeOf, openBridge } from './net/bridge.ts';
import { createTransport } from './net/connection.ts';
import { deviceLink } from './net/device-link.ts';
import { shouldReload } from './net/reload.ts';
import { consoleUrl, openWebSocket } from './net/websocket.ts';
import { App } from './shell/app.tsx';
import { ask } from './store/asked-action.ts';
import { createCommander } from './store/commander.ts';
import { startDrafts } from './store/drafts.ts';
import { createDesktop } from './store/desktop.ts';
import { createFiles } from './store/files.ts';
import { followFreshness } from './store/freshness.ts';
import { applyLanguage, chooseLanguage, useLanguage } from './store/language.ts';
import { createManager } from './store/manager.ts';
import { tellingMembers } from './store/telling-members.ts';
import { useOperators } from './store/operator.ts';
import { usePendings } from './store/pendings.ts';
import { followOwn } from './store/own-activity.ts';
import { createReader } from './store/reader.ts';
import { useReplica } from './store/replica.ts';
import { saveFile } from './store/save-file.ts';
import { startSession } from './store/session.ts';
import { followShop } from './store/shop-here.ts';
import { tellingDone } from './store/telling.ts';
import { tellLeft } from './store/tell-left.ts';
import { unanswered } from './store/unanswered.ts';
import { prepareTrans } from './store/trans.ts';
import { followTrends } from './store/trends.ts';
import { followSlow } from './store/slow-pendings.ts';
import { applyTheme, useTheme } from './store/theme.ts';
import './styles/index.css';

const link = deviceLink(location);
if (link !== null) location.replace(link);

prepareTrans();
applyTheme(useTheme.getState().theme);
applyLanguage(useLanguage.getState().words);

const bridge = bridgeOf(window);
const transport = createTransport({
  open: (listener) =>
    bridge === null ? openWebSocket(consoleUrl(location), listener) : openBridge(bridge, listener),
  reloads(build) {
    const reload = shouldReload(__BUILD__, build, sessionStorage);
    if (reload) location.reload();
    return reload;
  },
});
followFreshness(useReplica);
followTrends(useReplica);
followSlow(usePendings);
void followShop(useReplica).then(() => {
  void startDrafts();
  void tellLeft(unanswered, () => useLanguage.getState().words);
});
const desktop = bridge === null ? null : createDesktop(transport, chooseLanguage);
const session = startSession(transport, useReplica, {
  connected: () => void desktop?.connected(),
  go: (address) => {
    location.hash = address;
  },
  act: ask,
});
const reader = createReader(transport);
const plain = createCommander(transport, usePendings, session.settled, () => useOperators.getState().picked);
const deeds = followOwn(reader, () => ({
  operator: useOperators.getState().picked,
  workstation: useReplica.getState().health?.members.find(({ self }) => self)?.name ?? null,
}));
const commander = tellingDone(plain, reader, deeds);
const asking = createManager(transport, () => useOperators.getState().picked);
const manager = tellingMembers(asking, deeds, useReplica);
// The desktop app blocks downloads and saves files itself.
const own = bridge === null ? { fetch: fetch.bind(window), save: saveFile } : null;
const files = createFiles(transport, own);

const root = document.getElementById('root');
if (!root) throw new Error('The page has no #root.');
createRoot(root).render(
  <App commander={commander} manager={manager} reader={reader} files={files} desktop={desktop} />,
);
