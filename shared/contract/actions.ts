/**
 * The global actions offered by the command palette, keyboard shortcuts, app menu and tray. The renderer
 * supplies the handlers; the labels are `actions.names` in the catalogue.
 */
import { z } from 'zod';
import type { Requirement } from './requirements.ts';

/** In display order. */
export const ACTION_GROUPS = ['add', 'records', 'go', 'appearance', 'help', 'app'] as const;
export type ActionGroup = (typeof ACTION_GROUPS)[number];

export type MenuName = 'file' | 'edit' | 'view' | 'go' | 'help';

/** An Electron accelerator, such as `CmdOrCtrl+K`. */
export type Chord = `CmdOrCtrl+${string}`;

type ActionDefinition = Readonly<{
  group: ActionGroup;
  /** Hides or disables the action for roles that may not use it. */
  needs?: Requirement;
  /** A sequence of single keys, such as `g p`. Users can turn these off (WCAG 2.1.4). */
  keys?: string;
  chord?: Chord;
  /** The chord works only in the desktop app, because browsers reserve it. */
  chordInApp?: true;
  palette?: true;
  menu?: MenuName;
  tray?: true;
  /** Opens the file picker, which a page may do only after a user gesture. */
  picksFiles?: true;
  /** Handled by the main process instead of the page. */
  byApp?: true;
  /** Also available before the workstation has joined a shop. */
  withoutShop?: true;
}>;

const DEFINITIONS = {
  newJob: {
    group: 'add',
    needs: 'job.create',
    keys: 'n',
    chord: 'CmdOrCtrl+N',
    chordInApp: true,
    palette: true,
    menu: 'file',
    tray: true,
  },
  newOrder: { group: 'add', needs: 'order.create', palette: true, menu: 'file' },
  queueFiles: {
    group: 'add',
    needs: 'files.upload',
    keys: 'u',
    chord: 'CmdOrCtrl+O',
    chordInApp: true,
    palette: true,
    menu: 'file',
    picksFiles: true,
  },
  addFiles: { group: 'add', needs: 'files.upload', palette: true, menu: 'file', picksFiles: true },
  addSpool: { group: 'add', needs: 'spool.create', palette: true, menu: 'file' },
  addPrinter: { group: 'add', needs: 'printer.create', palette: true, menu: 'file' },
  inviteWorkstation: { group: 'add', needs: 'workstations.manage', palette: true, menu: 'file' },
  weighSpool: { group: 'records', needs: 'spool.weigh', keys: 'w', palette: true, menu: 'edit' },
  undo: { group: 'records', needs: 'activity.undo', chord: 'CmdOrCtrl+Z', palette: true, menu: 'edit' },
  importFile: { group: 'records', needs: 'data.import', palette: true, menu: 'file' },
  importFromStore: { group: 'records', needs: 'data.import', palette: true },
  exportEverything: { group: 'records', needs: 'data.export', palette: true, menu: 'file' },
  goToday: { group: 'go', keys: 'g t', chord: 'CmdOrCtrl+1', chordInApp: true, palette: true, menu: 'go' },
  goPrinters: { group: 'go', keys: 'g p', chord: 'CmdOrCtrl+2', chordInApp: true, palette: true, menu: 'go' },
  goJobs: { group: 'go', keys: 'g j', chord: 'CmdOrCtrl+3', chordInApp: true, palette: true, menu: 'go' },
  goTimeline: { group: 'go', keys: 'g i', palette: true, menu: 'go' },
  goOrders: { group: 'go', keys: 'g o', palette: true, menu: 'go' },
  goProducts: { group: 'go', palette: true, menu: 'go' },
  goFilament: { group: 'go', keys: 'g f', chord: 'CmdOrCtrl+4', chordInApp: true, palette: true, menu: 'go' },
  goFiles: { group: 'go', keys: 'g l', chord: 'CmdOrCtrl+5', chordInApp: true, palette: true, menu: 'go' },
  goReports: { group: 'go', keys: 'g r', chord: 'CmdOrCtrl+6', chordInApp: true, palette: true, menu: 'go' },
  goPrints: { group: 'go', keys: 'g h', palette: true, menu: 'go' },
  goActivity: { group: 'go', keys: 'g a', palette: true, menu: 'go' },
  goShop: { group: 'go', keys: 'g s', chord: 'CmdOrCtrl+7', chordInApp: true, palette: true, menu: 'go' },
  wall: {
    group: 'go',
    keys: 'g w',
    chord: 'CmdOrCtrl+8',
    chordInApp: true,
    palette: true,
    menu: 'go',
    tray: true,
  },
  settings: { group: 'go', keys: 'g e', chord: 'CmdOrCtrl+,', palette: true, menu: 'file' },
  search: { group: 'appearance', keys: '/', palette: true, menu: 'edit' },
  themeSystem: { group: 'appearance', palette: true, menu: 'view', withoutShop: true },
  themeLight: { group: 'appearance', palette: true, menu: 'view', withoutShop: true },
  themeDark: { group: 'appearance', palette: true, menu: 'view', withoutShop: true },
  palette: { group: 'help', chord: 'CmdOrCtrl+K', palette: true, menu: 'view' },
  shortcuts: { group: 'help', keys: '?', palette: true, menu: 'help' },
  about: { group: 'help', palette: true, menu: 'help', withoutShop: true },
  show: { group: 'app', tray: true, byApp: true },
  quit: { group: 'app', tray: true, byApp: true },
} as const satisfies Readonly<Record<string, ActionDefinition>>;

export type ActionId = keyof typeof DEFINITIONS;
/** Actions handled by the page. */
export type PageActionId = {
  [I in ActionId]: (typeof DEFINITIONS)[I] extends Readonly<{ byApp: true }> ? never : I;
}[ActionId];
/** Actions in the tray menu. */
export type TrayActionId = {
  [I in ActionId]: (typeof DEFINITIONS)[I] extends Readonly<{ tray: true }> ? I : never;
}[ActionId];
/** Page actions available before joining a shop. */
export type ShoplessActionId = {
  [I in PageActionId]: (typeof DEFINITIONS)[I] extends Readonly<{ withoutShop: true }> ? I : never;
}[PageActionId];

export type Action = ActionDefinition & Readonly<{ id: ActionId }>;
export type PageAction = ActionDefinition & Readonly<{ id: PageActionId }>;

export const ACTIONS: readonly Action[] = Object.entries(DEFINITIONS).map(([id, definition]) => ({
  ...(definition as ActionDefinition),
  // `Object.entries` widens keys to `string`.
  id: id as ActionId,
}));

const isPageAction = (action: Action): action is PageAction => action.byApp !== true;

export const PAGE_ACTIONS: readonly PageAction[] = ACTIONS.filter(isPageAction);

/** Validates a page action id. */
export const PageActionSchema = z.custom<PageActionId>((id) =>
  PAGE_ACTIONS.some((action) => action.id === id),
);

export const isShopless = (id: PageActionId): id is ShoplessActionId => 'withoutShop' in DEFINITIONS[id];

export const picksFiles = (id: PageActionId): boolean => 'picksFiles' in DEFINITIONS[id];

export const requirementOf = (id: ActionId): Requirement | undefined =>
  (DEFINITIONS[id] as ActionDefinition).needs;
