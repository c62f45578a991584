/**
 * The Electron APIs used by the tray and notifications, which have no other runtime dependency on Electron.
 */
import { app, Menu, nativeImage, Notification, Tray } from 'electron';
import type { NotifierAdapter } from './notifications/notifier.ts';
import type { TrayAdapter } from './tray/tray.ts';

export const trayAdapter: TrayAdapter = {
  createTray: (image) => new Tray(image),
  buildMenu: (items) => Menu.buildFromTemplate(items),
  loadImage: (file) => nativeImage.createFromPath(file),
};

export const notifierAdapter: NotifierAdapter = {
  isSupported: () => Notification.isSupported(),
  create: (options, picture) =>
    new Notification(
      picture ? { ...options, icon: nativeImage.createFromBuffer(Buffer.from(picture)) } : options,
    ),
  signal: () => void app.dock?.bounce('critical'),
};
