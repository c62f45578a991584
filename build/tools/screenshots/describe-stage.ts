/** The tests of a stage's scenes. Each scene is played once, for all checks. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { expectAccessible } from './accessibility.ts';
import { sceneFixture } from './scene-fixture.ts';
import { SCENES } from './scenes.ts';
import { FORMS } from './scenes/forms.ts';
import type { Scene, Stage } from './scenes/scene.ts';
import { findUntranslated } from './untranslated.ts';

/** Maps a scene name to the form it shows. */
const FORM_BY_SCENE = new Map(Object.entries(FORMS).map(([form, { name }]) => [name, form]));
const StoredUiState = z.object({ state: z.object({ dialog: z.object({ form: z.string() }).nullable() }) });

/** Reads the open form from the UI state in sessionStorage. */
async function readOpenForm(page: Page): Promise<string | undefined> {
  const stored = await page.evaluate(() => sessionStorage.getItem('printraft.ui'));
  return StoredUiState.parse(JSON.parse(stored ?? 'null')).state.dialog?.form;
}

/** The stages that have most of the main screens. Each further one would add the start of a shop to the gate. */
export const MAIN_STAGES: readonly Stage[] = ['busy', 'orders'];
/** Such as `jobs`, but not `jobs-filters`. */
export const MAIN_SCREENS = SCENES.filter(
  ({ name, stage, screen }) => name === screen && MAIN_STAGES.includes(stage),
);

/** Checks those of the scenes that are on this stage. German has the longer texts. */
export function describeStage(stage: Stage, german: readonly Scene[], english: readonly Scene[] = []): void {
  const isOnStage = (scene: Scene) => scene.stage === stage;
  describe(`stage ${stage}`, () => {
    const play = sceneFixture(stage);

    it.for(german.filter(isOnStage))(
      '$name is fully translated into German, and accessible',
      async (scene) => {
        const page = await play(scene, 'de');
        const form = FORM_BY_SCENE.get(scene.name);
        if (form !== undefined) await expect.poll(() => readOpenForm(page)).toBe(form);
        expect.soft(await findUntranslated(page)).toEqual([]);
        await expectAccessible(page);
      },
    );

    it.for(english.filter(isOnStage))('$name is accessible in English', async (scene) => {
      await expectAccessible(await play(scene, 'en'));
    });
  });
}
