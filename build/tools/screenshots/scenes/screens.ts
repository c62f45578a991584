/** Each screen with typical, empty and large data sets. */
import { fakeDesktop } from './in-app.ts';
import { press, type Scene } from './scene.ts';
import { selectSpools } from './selected.ts';

export const SCREENS: readonly Scene[] = [
  { name: 'today', stage: 'busy', screen: 'today', act: ({ see }) => see('.today-row') },
  { name: 'printers', stage: 'busy', screen: 'printers', fullPage: true },
  {
    name: 'printers-arrange',
    stage: 'busy',
    screen: 'printers',
    async act({ page, translate, press, see }) {
      await page.getByLabel(translate('Sorting')).selectOption('rack');
      await press('Arrange…');
      await see('.rack');
    },
  },
  { name: 'printer-page', stage: 'busy', screen: 'printers/MK4S-1', fullPage: true },
  { name: 'wall', stage: 'busy', screen: 'wall' },
  { name: 'settings', stage: 'busy', screen: 'settings', fullPage: true },
  { name: 'settings-data', stage: 'busy', screen: 'settings/backups' },
  ...['general', 'notifications'].map((section): Scene => ({
    name: `settings-app-${section}`,
    stage: 'busy',
    screen: `settings/${section}`,
    before: fakeDesktop,
    act: ({ see }) => see('.settings-page .switch'),
  })),
  {
    name: 'settings-app',
    stage: 'busy',
    screen: 'settings/about',
    before: fakeDesktop,
    act: ({ see }) => see('.settings-facts'),
    fullPage: true,
  },
  { name: 'filament', stage: 'busy', screen: 'filament', fullPage: true },
  { name: 'filament-list', stage: 'busy', screen: 'filament', act: press('All spools') },
  { name: 'filament-selected', stage: 'busy', screen: 'filament', act: selectSpools },
  { name: 'jobs', stage: 'busy', screen: 'jobs', fullPage: true, act: ({ see }) => see('.jobs') },
  { name: 'jobs-filters', stage: 'busy', screen: 'jobs', act: press('Filter') },
  { name: 'jobs-page-queued', stage: 'busy', screen: 'jobs/J-0047' },
  { name: 'jobs-page', stage: 'busy', screen: 'jobs/J-0010' },
  {
    name: 'jobs-selected',
    stage: 'busy',
    screen: 'jobs',
    async act({ press }) {
      await press('Select jobs');
      await press('Select all');
    },
  },
  {
    name: 'reports',
    stage: 'history',
    screen: 'reports',
    fullPage: true,
    act: ({ see }) => see('.report canvas'),
  },
  { name: 'spool-page', stage: 'busy', screen: 'filament/S-0001', act: ({ see }) => see('.journal li') },
  {
    name: 'spool-about',
    stage: 'connected',
    screen: 'filament/S-0001',
    act: ({ see }) => see('.weight-doubts'),
  },
  { name: 'prints', stage: 'history', screen: 'prints', act: ({ see }) => see('.page-prints li') },
  { name: 'reports-unpriced', stage: 'busy', screen: 'reports', act: ({ see }) => see('.report canvas') },
  { name: 'reports-empty', stage: 'empty', screen: 'reports', act: ({ see }) => see('.report .empty') },
  { name: 'jobs-timeline', stage: 'busy', screen: 'jobs/timeline', act: ({ see }) => see('.timeline') },
  { name: 'activity', stage: 'busy', screen: 'activity', act: ({ see }) => see('.activity') },
  { name: 'shop', stage: 'busy', screen: 'settings/computers' },
  {
    name: 'shop-details',
    stage: 'busy',
    screen: 'settings/computers',
    act: ({ page, translate }) => page.getByText(translate('Details'), { exact: true }).click(),
    fullPage: true,
  },
  {
    name: 'jobs-search',
    stage: 'busy',
    screen: 'jobs',
    async act({ press, page }) {
      await press('Queued');
      await page.getByRole('searchbox').fill('order');
    },
  },
  {
    name: 'filament-nothing-found',
    stage: 'busy',
    screen: 'filament',
    act: ({ page }) => page.getByRole('searchbox').fill('glow in the dark'),
  },
];

export const EMPTY: readonly Scene[] = [
  { name: 'empty-today', stage: 'empty', screen: 'today' },
  { name: 'empty-printers', stage: 'empty', screen: 'printers' },
  { name: 'empty-filament', stage: 'empty', screen: 'filament' },
  { name: 'empty-jobs', stage: 'empty', screen: 'jobs' },
  { name: 'empty-timeline', stage: 'empty', screen: 'jobs/timeline', act: ({ see }) => see('.empty') },
  { name: 'empty-activity', stage: 'empty', screen: 'activity' },
  { name: 'empty-shop', stage: 'empty', screen: 'settings/computers' },
  { name: 'no-shop', stage: 'shopless', screen: 'printers' },
];

/** A large shop with long and unusual names. */
export const CROWDED: readonly Scene[] = [
  { name: 'crowded-printers', stage: 'crowded', screen: 'printers' },
  { name: 'crowded-printer-page', stage: 'crowded', screen: 'printers/P-01' },
  { name: 'crowded-shop', stage: 'crowded', screen: 'settings/computers' },
  { name: 'crowded-wall', stage: 'crowded', screen: 'wall' },
  { name: 'crowded-filament-list', stage: 'crowded', screen: 'filament', act: press('All spools') },
  { name: 'crowded-filament', stage: 'crowded', screen: 'filament' },
  { name: 'crowded-jobs', stage: 'crowded', screen: 'jobs', act: ({ see }) => see('.jobs') },
  { name: 'crowded-today', stage: 'crowded', screen: 'today', act: ({ see }) => see('.today-row') },
  { name: 'crowded-activity', stage: 'crowded', screen: 'activity', act: ({ see }) => see('.activity') },
];
