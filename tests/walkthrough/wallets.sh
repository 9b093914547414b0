knack --home school init
knack --home ada init
