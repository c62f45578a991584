/** The project's own oxlint rules. Each forbids the syntax that a selector matches. .oxlintrc.json says where. */

type Context = { report(problem: { node: unknown; message: string }): void };

/** Selectors are those of esquery: https://github.com/estools/esquery */
const forbid = (message: string, ...selectors: string[]) => ({
  create: (context: Context) =>
    Object.fromEntries(
      selectors.map((selector) => [selector, (node: unknown) => context.report({ node, message })]),
    ),
});

export default {
  meta: { name: 'printraft' },
  rules: {
    'no-html': forbid(
      'User text is never HTML.',
      "MemberExpression[property.name='dangerouslySetInnerHTML']",
      "JSXAttribute[name.name='dangerouslySetInnerHTML']",
    ),
    'no-destructured-literal': forbid(
      'Declare or assign each variable in a statement of its own.',
      'VariableDeclarator[id.type=ArrayPattern]:matches([init.type=ArrayExpression], [init.expression.type=ArrayExpression]):not([init.elements.0.type=SpreadElement])',
      'VariableDeclarator[id.type=ObjectPattern][init.type=ObjectExpression]:not([init.properties.0.type=SpreadElement])',
      'AssignmentExpression[left.type=ArrayPattern][right.type=ArrayExpression]',
    ),
    'no-spread-literal': forbid(
      'Write the members in place instead of spreading a literal.',
      // JSX has no other way to write a computed attribute.
      ':matches(SpreadElement, JSXSpreadAttribute) > :matches(ArrayExpression, ObjectExpression):not([properties.0.computed=true])',
    ),
    'no-own-time-units': forbid(
      'Import the units of time from #shared/lib/time.ts.',
      'VariableDeclarator[id.name=/^(SECOND_MS|MS_PER_SECOND|(MINUTE|HOUR|DAY)(_MS)?)$/]',
    ),
    // id-denylist would also forbid `one` as the key of a message's singular form.
    'no-vague-names': forbid(
      'Name a value for what it is, such as `order` or `spool`.',
      ":function > Identifier.params[name='one']",
      "VariableDeclarator > Identifier.id[name='one']",
      "ArrayPattern > Identifier[name='one']",
    ),
    'no-unicode-tables': forbid(
      "This depends on the runtime's Unicode tables: see shared/domain/letter-case.ts.",
      'MemberExpression[property.name=/^(to(Locale)?(Lower|Upper)Case|localeCompare|normalize)$/]',
    ),
  },
};
