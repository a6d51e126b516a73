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
    accept: [time_zone] # Prisma writes UTC, whatever zone the database has.
    max_overdue: 1h
groups:
  - name: welcome
    filter: {tables: [public.Order], actions: [insert]}
  - name: reminders
    start: earliest
    filter: {tables: [timers.unpaid]}
