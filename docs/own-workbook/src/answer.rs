/// How many tills do you open when so many customers come in a minute?
/// A customer needs two minutes on average, and all wait in one line.
pub fn tills(customers_a_minute: f64) -> usize {
    (customers_a_minute * 2.0).ceil() as usize
}
