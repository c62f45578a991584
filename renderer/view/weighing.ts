/** Spools that are weighed one after the other: what is typed, and where somebody is among them. */

/** What the dialog shows; texts, as the desk keeps them through a reload of the page. */
export type Weighing = Readonly<{
  /** Which of the spools is on the scales, from 0; their number when all are done. */
  at: number;
  weight: string;
  withReel: boolean;
  weighed: number;
}>;

export const FIRST: Weighing = { at: 0, weight: '', withReel: false, weighed: 0 };

/** On to another spool; how spools are weighed stays as it was. */
export function goTo(weighing: Weighing, at: number, weighed = weighing.weighed): Weighing {
  return { ...weighing, at: Math.max(0, at), weight: '', weighed };
}

export function asTexts({ at, weight, withReel, weighed }: Weighing): Readonly<Record<string, string>> {
  return { at: String(at), weight, withReel: withReel ? 'yes' : '', weighed: String(weighed) };
}

/** @param texts of `asTexts`, or none */
export function fromTexts(texts: Readonly<Record<string, string>>): Weighing {
  const { at = '0', weight = '', withReel = '', weighed = '0' } = texts;
  return { at: Number(at), weight, withReel: withReel === 'yes', weighed: Number(weighed) };
}
