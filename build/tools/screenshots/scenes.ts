/** Every screen, dialog and UI state that is captured and checked. */
import { ACCESS } from './scenes/access.ts';
import { CHANNELS } from './scenes/channels.ts';
import { CONNECT } from './scenes/connect.ts';
import { DIALOGS } from './scenes/dialogs.ts';
import { ALARMS } from './scenes/alarms.ts';
import { EJECTION } from './scenes/ejection.ts';
import { FILES } from './scenes/files.ts';
import { FOLDER } from './scenes/folder.ts';
import { FORMS } from './scenes/forms.ts';
import { IMPORTS } from './scenes/imports.ts';
import { MATERIALS } from './scenes/materials.ts';
import { MEMBERSHIP } from './scenes/membership.ts';
import { MENUS } from './scenes/menus.ts';
import { MAINTENANCE } from './scenes/maintenance.ts';
import { ORDERS } from './scenes/orders.ts';
import { PARTS } from './scenes/parts.ts';
import { PRODUCTS } from './scenes/products.ts';
import { TRANSIENT_STATES } from './scenes/transient-states.ts';
import type { Scene } from './scenes/scene.ts';
import { CROWDED, EMPTY, SCREENS } from './scenes/screens.ts';
import { RECOVERY } from './scenes/recovery.ts';
import { LIVE } from './scenes/live.ts';
import { SCHEDULE } from './scenes/schedule.ts';
import { DETECTOR } from './scenes/detector.ts';
import { STORES } from './scenes/stores.ts';
import { MODELS } from './scenes/models.ts';

export const SCENES: readonly Scene[] = [
  ...SCREENS,
  ...FILES,
  ...FOLDER,
  ...LIVE,
  ...SCHEDULE,
  ...PARTS,
  ...ORDERS,
  ...MODELS,
  ...PRODUCTS,
  MAINTENANCE,
  ...ACCESS,
  ...CHANNELS,
  ...STORES,
  ...DETECTOR,
  ...MENUS,
  ...IMPORTS,
  ...Object.values(FORMS),
  ...DIALOGS,
  ...CONNECT,
  EJECTION,
  ...ALARMS,
  ...MEMBERSHIP,
  ...RECOVERY,
  ...TRANSIENT_STATES,
  ...EMPTY,
  ...CROWDED,
  ...MATERIALS,
];
