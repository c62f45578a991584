/** The state of weighing several spools in turn. */

/** Saved as draft values so that it survives a reload. */
export type Weighing = Readonly<{
  /** Index of the current spool; equals the spool count when all are done. */
  at: number;
  weight: string;
  withReel: boolean;
  weighed: number;
}>;

/** Moves to another spool, keeping the reel setting. */
export function goToSpool(weighing: Weighing, at: number, weighed = weighing.weighed): Weighing {
  return { ...weighing, at: Math.max(0, at), weight: '', weighed };
}

export function toDraftValues({ at, weight, withReel, weighed }: Weighing): Readonly<Record<string, string>> {
  return { at: String(at), weight, withReel: withReel ? 'yes' : '', weighed: String(weighed) };
}

/** @param values from `toDraftValues`, or empty */
export function fromDraftValues(values: Readonly<Record<string, string>>): Weighing {
  const { at = '0', weight = '', withReel = '', weighed = '0' } = values;
  return { at: Number(at), weight, withReel: withReel === 'yes', weighed: Number(weighed) };
}
