/** Picks the changed fields, so an edit does not overwrite concurrent changes to the others. */
export function pickChanged<B extends object>(body: B, changed: (field: string) => boolean): Partial<B> {
  return Object.fromEntries(Object.entries(body).filter(([name]) => changed(name))) as Partial<B>;
}
