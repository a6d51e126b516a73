sources:
  - name: shop
    url: postgresql://penstock@db.example/shop
    password: {env: SHOP_PASSWORD}
    tables: [public.Order]
timers:
  - name: unpaid
    table: public.Order
    where: paid = false
    due: '"createdAt" + 30m'
    max_overdue: 1h
groups:
  - name: welcome
    filter: {tables: [public.Order], actions: [insert]}
  - name: reminders
    start: earliest
    filter: {tables: [timers.unpaid]}
