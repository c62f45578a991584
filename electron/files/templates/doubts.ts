/** Finds the wrong parts that OpenSCAD makes without a word, by comparing a model with those of other texts. */
import type { ModelDoubt } from '#shared/domain/parts/template-schema.ts';
import { parametersOf } from '#shared/domain/templates/parameters.ts';
import type { Recipe, RecipeValue } from '#shared/domain/templates/recipe.ts';
import { SHORT_TEXT } from '#shared/domain/templates/trial.ts';
import type { Survey } from '../models/survey.ts';

/** Resolves with null if the template makes nothing of these values. */
export type SurveyWith = (values: readonly RecipeValue[]) => Promise<Survey | null>;

/** The stem of a 9 mm letter that is 1 mm out of reach has about 8 mm². */
const HARMLESS_HANGING_MM2 = 2;

/** Letters that are about as wide and as high, so that a centred text stays in its place if one replaces the other. */
const TWINS = [
  'ae',
  'nu',
  'bd',
  'pq',
  'gq',
  'hb',
  'on',
  'cs',
  'vx',
  'zs',
  'il',
  'jl',
  'ft',
  'yv',
  '08',
  '69',
  '23',
  '57',
  '14',
];

function withOtherEnd(text: string): string {
  const letters = Array.from(text.trimEnd());
  const last = letters.pop() ?? '';
  const lower = last.toLowerCase();
  const twin = TWINS.find((pair) => pair.includes(lower))?.replace(lower, '') ?? 'o';
  return letters.join('') + (last === lower ? twin : twin.toUpperCase());
}

/** A text of up to this many letters is not worth a further drawing, since hardly a template cuts two letters off it. */
const SHORT_ENOUGH = 6;

/** Another last letter may move a centred text, and so change the part that is left of it. Swapping the last two does not. */
function otherTexts(text: string): string[] {
  const letters = Array.from(text);
  const swapped = [...letters.slice(0, -2), ...letters.slice(-2).reverse()].join('');
  const isWorthSwapping = letters.length > SHORT_ENOUGH && swapped.toLowerCase() !== text.toLowerCase();
  return [withOtherEnd(text), ...(isWorthSwapping ? [swapped] : [])];
}

const isText = ({ option, value }: RecipeValue) => option !== undefined && value !== '';

/** What the template makes of its own sample texts and of a short one, with the same choices. Its own may be too long itself. */
function samplesFor({ source, values }: Recipe): RecipeValue[][] {
  const own = (name: string) => parametersOf(source).find((parameter) => parameter.name === name)?.value;
  return [(name: string) => own(name) || SHORT_TEXT, () => SHORT_TEXT].map((textOf) =>
    values.map((given) => (isText(given) ? { ...given, value: textOf(given.parameter) } : given)),
  );
}

/** A model in one piece that stands flat on the bed needs no sample to compare it with. */
export async function doubtsAbout(
  model: Survey,
  recipe: Recipe,
  surveyWith: SurveyWith,
): Promise<ModelDoubt[]> {
  const isWorse = async (than: (sample: Survey) => boolean) => {
    for (const values of samplesFor(recipe)) {
      const sample = await surveyWith(values);
      if (sample !== null && than(sample)) return true;
    }
    return false;
  };
  const { pieces, floats, hangingMm2 } = model;
  const doubts: ModelDoubt[] = [];
  if (pieces > 1 && (await isWorse((sample) => pieces > sample.pieces)))
    doubts.push({ code: 'pieces', detail: String(pieces) });
  const hangsMore = (sample: Survey) => hangingMm2 > 1.5 * sample.hangingMm2 + HARMLESS_HANGING_MM2;
  if (floats || (hangingMm2 > HARMLESS_HANGING_MM2 && (await isWorse(hangsMore))))
    doubts.push({ code: 'inAir', detail: '' });
  for (const text of recipe.values.filter(isText))
    for (const value of otherTexts(String(text.value))) {
      const other = await surveyWith(
        recipe.values.map((given) => (given === text ? { ...text, value } : given)),
      );
      if (other?.shape !== model.shape) continue;
      doubts.push({ code: 'notDrawn', detail: text.option ?? '' });
      break;
    }
  return doubts;
}
