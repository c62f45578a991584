/** A scene defines a screenshot: a shop, a route and the steps to run first. */
import type { Page } from 'playwright-core';
import type { PageDriver } from '../page-driver.ts';

/** The shop fixture that a scene runs against. */
export type Stage =
  | 'busy'
  | 'readOnly'
  | 'empty'
  | 'crowded'
  | 'materials'
  | 'library'
  | 'orders'
  | 'models'
  | 'connected'
  | 'automatic'
  | 'power'
  | 'alarms'
  | 'history'
  | 'people'
  | 'shopless'
  | 'day';

export type Scene = Readonly<{
  name: string;
  stage: Stage;
  /** The route after `#/`. */
  screen: string;
  /** Runs before navigation. */
  before?: (page: Page) => Promise<void>;
  /** Drives the page to the state to capture. */
  act?: (driver: PageDriver) => Promise<void>;
  /** Capture the full page height in wide windows. */
  fullPage?: boolean;
}>;

export const press = (name: string) => (driver: PageDriver) => driver.press(name);
export const menu = (record: string, item: string) => (driver: PageDriver) => driver.menu(record, item);

/** Opens the folded section that holds this text. Sections can appear in any order. */
export const unfold =
  (text: string) =>
  ({ page, translate }: PageDriver) =>
    page
      .locator('details', { has: page.getByText(translate(text), { exact: true }) })
      .locator('summary')
      .click();
