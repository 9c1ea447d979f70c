mod attempts;
mod ladders;
