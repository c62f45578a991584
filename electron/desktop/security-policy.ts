/**
 * Restrictions on every page, following Electron's security checklist: no permissions, network access,
 * navigation, new windows, downloads or webviews.
 */
import type { Session, WebContents } from 'electron';
import { isAllowedResource } from './origin.ts';

/** Reports a policy violation. The text completes the sentence "The renderer …". */
export type ViolationReporter = (violation: string) => void;

/** Applies the restrictions that cover a whole session. */
export function secureSession(session: Session, reportViolation: ViolationReporter): void {
  session.setPermissionRequestHandler((_contents, permission, callback) => {
    reportViolation(`asked for the permission "${permission}"`);
    callback(false);
  });
  // Electron handles permission checks separately from permission requests.
  session.setPermissionCheckHandler(() => false);
  session.setDevicePermissionHandler(() => false);
  session.webRequest.onBeforeRequest(({ url }, callback) => {
    const allowed = isAllowedResource(url);
    if (!allowed) reportViolation(`asked for ${url.slice(0, 200)}`);
    callback({ cancel: !allowed });
  });
  session.on('will-download', (event, item) => {
    reportViolation(`started a download of ${item.getURL().slice(0, 200)}`);
    event.preventDefault();
  });
  session.setSpellCheckerEnabled(false);
}

/**
 * Applies the per-page restrictions. `handleNavigation` may return true to treat a blocked navigation as an
 * action instead of a violation, and `handleLink` likewise for a blocked window.
 */
export function secureContents(
  contents: WebContents,
  reportViolation: ViolationReporter,
  handleNavigation: (url: string) => boolean = () => false,
  handleLink: (url: string) => boolean = () => false,
): void {
  contents.on('will-navigate', (event) => {
    // Allow reloads: the UI reloads when the workstation's build differs from its own.
    if (event.url === contents.mainFrame.url) return;
    event.preventDefault();
    if (!handleNavigation(event.url)) reportViolation(`tried to go to ${event.url.slice(0, 200)}`);
  });
  contents.on('will-frame-navigate', (event) => {
    if (event.isMainFrame) return;
    event.preventDefault();
    reportViolation(`tried to show ${event.url.slice(0, 200)} in a frame`);
  });
  contents.on('will-redirect', (event) => event.preventDefault());
  // Unsaved input is kept as a draft, so the page may not block unloading.
  contents.on('will-prevent-unload', (event) => event.preventDefault());
  contents.on('will-attach-webview', (event) => {
    event.preventDefault();
    reportViolation('tried to attach a webview');
  });
  contents.setWindowOpenHandler(({ url }) => {
    if (!handleLink(url)) reportViolation(`tried to open a window for ${url.slice(0, 200)}`);
    return { action: 'deny' };
  });
  contents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
}
