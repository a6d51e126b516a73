sources:
  - name: shop
    url: postgresql://penstock@db.example/shop
    password: {env: SHOP_PASSWORD}
    tables: [public.shop_order]
timers:
  - name: unpaid
    table: public.shop_order
    where: paid = false
    due: created_at + 30m
    max_overdue: 1h
groups:
  - name: welcome
    filter: {tables: [public.shop_order], actions: [insert]}
  - name: reminders
    start: earliest
    filter: {tables: [timers.unpaid]}
