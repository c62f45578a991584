/** Hash routing (`#/printers`, `#/printers/MK4S-1`), so Back, bookmarks and links work. */
import { useSyncExternalStore } from 'react';
import { tryDecodeUri } from '#shared/lib/strings.ts';

/** The entries of the sidebar. */
export const SECTIONS = [
  'today',
  'printers',
  'jobs',
  'orders',
  'filament',
  'files',
  'reports',
  'settings',
] as const;
export type Section = (typeof SECTIONS)[number];

export const REPORT_TABS = ['reports', 'prints', 'activity'] as const;

export const ORDER_TABS = ['orders', 'products', 'stock'] as const;

export const SETTINGS_SECTIONS = [
  'general',
  'people',
  'notifications',
  'integrations',
  'slicing',
  'computers',
  'backups',
  'about',
] as const;
export type SettingsSection = (typeof SETTINGS_SECTIONS)[number];

export const SCREENS = [...SECTIONS, 'products', 'stock', 'prints', 'activity'] as const;
export type Screen = (typeof SCREENS)[number];

export const sectionOf = (screen: Screen): Section =>
  SECTIONS.find((section) => section === screen) ??
  (ORDER_TABS.some((tab) => tab === screen) ? 'orders' : 'reports');

/** `item` is the id of the record being viewed, or null for the screen itself. */
export type Route = Readonly<{ screen: Screen; item: string | null }>;

/** Falls back to Today for an unknown route. */
export function parseRoute(hash: string): Route {
  const [, segment, item = ''] = /^#?\/?([^/]*)(?:\/(.*))?$/s.exec(hash) ?? [];
  const screen = SCREENS.find((candidate) => candidate === segment);
  if (screen === undefined) return { screen: 'today', item: null };
  return { screen, item: item === '' ? null : tryDecodeUri(item) };
}

/** The hash for a screen or one of its records. */
export function routeHref(screen: Screen, item: string | null = null): string {
  return item === null ? `#/${screen}` : `#/${screen}/${encodeURIComponent(item)}`;
}

export const settingsHref = (section: SettingsSection): string => routeHref('settings', section);

/** The hash for the wall display, optionally for one group (`''` for ungrouped printers). */
export function wallHref(group: string | null = null): string {
  return group === null ? '#/wall' : `#/wall/${encodeURIComponent(group)}`;
}

/** Returns the wall's printer group, null for all printers, or undefined if this is not a wall route. */
export function parseWallRoute(hash: string): string | null | undefined {
  const [matches, group] = /^#?\/?wall(?:\/(.*))?$/s.exec(hash) ?? [];
  if (matches === undefined) return undefined;
  return group === undefined ? null : tryDecodeUri(group);
}

function subscribe(listener: () => void): () => void {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

const hash = () => location.hash;

/** The raw location hash. */
export function useHash(): string {
  return useSyncExternalStore(subscribe, hash);
}

export function useRoute(): Route {
  return parseRoute(useHash());
}

/** Re-renders only if the answer about the route's record changes. */
export function useRouteItem(test: (item: string | null) => boolean): boolean {
  return useSyncExternalStore(subscribe, () => test(parseRoute(location.hash).item));
}

/** See `parseWallRoute`. */
export function useWallRoute(): string | null | undefined {
  return parseWallRoute(useSyncExternalStore(subscribe, hash));
}

export function useScreen(): Screen {
  return useRoute().screen;
}
