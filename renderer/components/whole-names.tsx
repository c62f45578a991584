/** Short enough for any column. */
const HYPHENATED = /(?<![\w-])(\w{1,8}-\w{1,6})(?![\w-])/;

/** Text that does not wrap at the hyphen of a name such as `MK4S-03` or `O-0006`. */
export function WholeNames({ text }: Readonly<{ text: string }>) {
  return (
    <bdi>
      {text.split(HYPHENATED).map((piece, n) =>
        n % 2 === 0 ? (
          piece
        ) : (
          <span key={n} style={{ whiteSpace: 'nowrap' }}>
            {piece}
          </span>
        ),
      )}
    </bdi>
  );
}
