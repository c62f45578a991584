const TAIL = 12;

/** A name on one line, cut in the middle if it does not fit: slicers put what tells files apart at both ends. */
export function CutName({ name }: Readonly<{ name: string }>) {
  const characters = Array.from(name);
  const at = characters.length > 2 * TAIL ? -TAIL : characters.length;
  return (
    <bdi className="cut-name" title={name}>
      <span>{characters.slice(0, at).join('')}</span>
      {at < 0 && <span>{characters.slice(at).join('')}</span>}
    </bdi>
  );
}
