/** A scene defines a screenshot: a shop, a route and the steps to run first. */
import type { Page } from 'playwright-core';
import type { Stagehand } from '../stagehand.ts';

/** The shop fixture that a scene runs against. */
export type Stage = 'busy' | 'readingOnly' | 'empty' | 'crowded' | 'shopless' | 'day';

export type Scene = Readonly<{
  name: string;
  stage: Stage;
  /** The route after `#/`. */
  screen: string;
  /** Runs before navigation. */
  before?: (page: Page) => Promise<void>;
  /** Drives the page to the state to capture. */
  act?: (hands: Stagehand) => Promise<void>;
  /** Capture the full page height in wide windows. */
  whole?: boolean;
}>;

export const press = (name: string) => (hands: Stagehand) => hands.press(name);
export const menu = (of: string, item: string) => (hands: Stagehand) => hands.menu(of, item);
