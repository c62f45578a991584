/** What the activity log says about orders, products and parts. `{{name}}` is the customer's, or the record's own. */
export const orderActivity = {
  line: '{{quantity}} × {{name}}',
  phrases: {
    'order.create': 'added an order for {{name}}',
    'order.edit': 'edited the order for {{name}}',
    'order.requeue': 'queued the missing parts of the order for {{name}}',
    'order.deliver': 'delivered the order for {{name}}',
    'order.cancel': 'cancelled the order for {{name}}',
    'order.import': 'imported an order for {{name}}',
    'product.create': 'added product “{{name}}”',
    'product.edit': 'edited product “{{name}}”',
    'product.retire': 'retired product “{{name}}”',
    'product.restore': 'restored product “{{name}}”',
    'product.import': 'imported product “{{name}}”',
    'part.create': 'added part “{{name}}”',
    'part.setPlate': 'changed the plates of “{{name}}”',
    'part.merge': 'merged parts into “{{name}}”',
    'part.edit': 'edited part “{{name}}”',
    'part.count': 'counted part “{{name}}”',
    'part.import': 'imported part “{{name}}”',
  },
} as const;
